/** Version of nines, as in package.json. A test compares them, because this folder cannot read files. */
export const version = '1.4.0'
