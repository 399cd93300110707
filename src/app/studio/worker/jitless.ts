import { config } from 'zod'

// Otherwise zod tries `new Function`, and the browser reports a violation of the content security policy.
config({ jitless: true })
