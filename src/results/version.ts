/** Version of nines, as in package.json. A test compares them, because this folder cannot read files. */
export const version = '2.0.0'
