/** Databases, caches and brokers that are rented, by the endings of their hosts. */
import { placeholders } from '../../base/diagnostics/index.js'
import { guess, type OutputEntry } from './entry.js'

export interface ManagedService {
  /** A name for the scenario that has no part of the host, which may be secret. */
  readonly name: string
  readonly product: string
  /** The same for all endpoints of one cluster. */
  readonly id: string
}

const PRODUCTS: readonly (readonly [ending: RegExp, name: string, product: string])[] = [
  [/\.rds\.([\w-]+\.)?amazonaws\.com(\.cn)?$/, 'rds', 'Amazon RDS or Aurora'],
  [/\.cache\.amazonaws\.com(\.cn)?$/, 'elasticache', 'Amazon ElastiCache'],
  [/\.memorydb\.[\w-]+\.amazonaws\.com$/, 'memorydb', 'Amazon MemoryDB'],
  [/\.docdb(-elastic)?\.amazonaws\.com$/, 'documentdb', 'Amazon DocumentDB'],
  [/^dynamodb\.[\w-]+\.amazonaws\.com$/, 'dynamodb', 'Amazon DynamoDB'],
  [/\.redshift\.amazonaws\.com$/, 'redshift', 'Amazon Redshift'],
  [/\.es\.amazonaws\.com$/, 'opensearch', 'Amazon OpenSearch Service'],
  [/\.kafka\.[\w-]+\.amazonaws\.com$/, 'msk', 'Amazon MSK'],
  [/\.database\.windows\.net$/, 'azure-sql', 'Azure SQL Database'],
  [/\.database\.azure\.com$/, 'azure-database', 'Azure Database'],
  [/\.(redis|redisenterprise)\.(cache\.)?(windows|azure)\.net$/, 'azure-redis', 'Azure Cache for Redis'],
  [/\.(documents|cosmos)\.azure\.com$/, 'cosmos-db', 'Azure Cosmos DB'],
  [/\.sql(-psa|-psc)?\.goog$/, 'cloud-sql', 'Google Cloud SQL'],
  [/\.mongodb\.net$/, 'atlas', 'MongoDB Atlas'],
  [/\.(redislabs|redis-cloud)\.com$/, 'redis-cloud', 'Redis Cloud'],
  [/\.upstash\.io$/, 'upstash', 'Upstash'],
  [/\.db\.ondigitalocean\.com$/, 'digitalocean-database', 'DigitalOcean Managed Databases'],
  [/\.aivencloud\.com$/, 'aiven', 'Aiven'],
  [/^ep-.*\.neon\.tech$/, 'neon', 'Neon'],
  [/^db\..*\.supabase\.co$|\.pooler\.supabase\.com$/, 'supabase', 'Supabase'],
  [/\.cockroachlabs\.cloud$/, 'cockroachdb-cloud', 'CockroachDB Cloud'],
]

/** What tells the readers, the writer and the members of one cluster apart, as in `shop.cluster-ro-c1.…` and `b-2.shop.…`. */
const ENDPOINT =
  /^(master|replica|clustercfg|b-\d+)\.(?=.*\.(cache|memorydb|kafka)\.)|(?<=\.cluster)-ro(?=-)|-(ro|pooler|shard-\d+-\d+)(?=\.)/g

export function managedServiceAt(written: string): ManagedService | null {
  const host = written.replace(/\.$/, '')
  const found = PRODUCTS.find(([ending]) => ending.test(host))
  if (found === undefined) return null
  const [, name, product] = found
  return { name, product, id: host.replace(ENDPOINT, '') }
}

/** A host does not tell the tier of its service, so the figure stays a placeholder. */
export const MANAGED_AVAILABILITY: OutputEntry = guess(
  'availability',
  placeholders['PART-availability'].value,
  'the SLA of your tier; docs/model/providers.md lists some',
)
