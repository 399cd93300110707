import type { SaxesParser } from 'saxes'
import { hasInvalidBytes, type Problem, SAVE_AS_UTF8, type SourceText, words } from '../../base/diagnostics/index.js'
import { Findings, type XmlPlace } from './findings.js'

/** An element with the places of its parts. Text is kept only if it is directly in the element. */
export interface XmlElement {
  readonly name: string
  readonly attributes: readonly XmlAttribute[]
  readonly children: readonly XmlElement[]
  readonly text: string
  /** The opening tag. */
  readonly place: XmlPlace
}

export interface XmlAttribute {
  readonly name: string
  readonly value: string
  /** The value, without its quotes. */
  readonly place: XmlPlace
}

/** Maximum depth. Formulas written by hand are less deep, and generators can name their gates. */
export const DEEPEST = 500

interface OpenElement {
  name: string
  attributes: XmlAttribute[]
  children: XmlElement[]
  text: string
  place: XmlPlace
}

/**
 * Parses a document to elements. It reads nothing but the text. Only the five entities of XML are known, and a document
 * type with declarations is refused, so that entities can neither fetch files nor multiply.
 *
 * Only the first syntax error is reported, because the rest cannot be read reliably.
 *
 * @returns the root, or null if there are problems
 */
export async function parseXml(source: SourceText, findings: Findings): Promise<XmlElement | null> {
  // Most uses of the package read no XML.
  const saxes = await import('saxes')
  const own = new Findings()
  const root = new Reader(source, own, new saxes.SaxesParser({ position: true })).read()
  findings.take(own.problems)
  return own.problems.length === 0 ? root : null
}

class Reader {
  private root: XmlElement | null = null
  private readonly source: SourceText
  private readonly findings: Findings
  private readonly parser: SaxesParser
  private readonly open: OpenElement[] = []
  private readonly told = new Set<string>()
  private start = 0
  private attributes: XmlAttribute[] = []
  /** Number of open elements from the one that is too deep on. */
  private ignored = 0

  constructor(source: SourceText, findings: Findings, parser: SaxesParser) {
    this.source = source
    this.findings = findings
    this.parser = parser
  }

  read(): XmlElement | null {
    const { parser } = this
    parser.on('error', error => this.reportMalformed(error.message))
    parser.on('doctype', text => this.readDocumentType(text))
    parser.on('opentagstart', () => {
      this.start = this.source.text.lastIndexOf('<', parser.position - 2)
      this.attributes = []
    })
    parser.on('attribute', ({ name, value }) => this.readAttribute(name, value))
    parser.on('opentag', ({ name }) => this.openTag(name))
    parser.on('closetag', () => this.closeTag())
    parser.on('text', text => this.addText(text))
    parser.on('cdata', text => this.addText(text))
    parser.write(this.source.text).close()
    return this.root
  }

  private reportOnce(code: string, start: number, end: number, message: Problem['message'], help: string[] = []): void {
    if (this.told.has(code)) return
    this.told.add(code)
    this.findings.addError(code, { source: this.source, start, end }, message, { help: help.map(words) })
  }

  private reportMalformed(message: string): void {
    // An entity that was refused at its declaration is not reported again where it is used.
    if (this.told.has('F602')) return
    const at = Math.max(0, this.parser.position - 1)
    const text = message.replace(/^\d+:\d+: /, '').replace(/\.$/, '')
    this.reportOnce('F601', at, at + 1, words(`not well-formed XML: ${text.charAt(0).toLowerCase()}${text.slice(1)}`))
  }

  private readDocumentType(text: string): void {
    if (!text.includes('[')) return
    const start = this.source.text.indexOf('<!DOCTYPE')
    this.reportOnce('F602', start, start + '<!DOCTYPE'.length, words('the document type has declarations'), [
      'nines neither fetches nor expands entities; write out the text, and remove the declarations',
    ])
  }

  private readAttribute(name: string, value: string): void {
    const { source } = this
    const end = this.parser.position - 1
    const start = source.text.lastIndexOf(source.text[end], end - 1) + 1
    if (hasInvalidBytes(value))
      this.reportOnce('F601', start, end, words('this has a byte that is not valid UTF-8'), [SAVE_AS_UTF8])
    this.attributes.push({ name, value, place: { source, start, end } })
  }

  private openTag(name: string): void {
    const { source, start } = this
    if (this.open.length >= DEEPEST || this.ignored > 0) {
      this.ignored++
      this.reportOnce('F603', start, start + 1 + name.length, words(`elements are nested more than ${DEEPEST} deep`), [
        'name parts of the formula with `define-gate` or `define-parameter`',
      ])
      return
    }
    const place = { source, start, end: this.parser.position }
    this.open.push({ name, attributes: this.attributes, children: [], text: '', place })
  }

  private closeTag(): void {
    if (this.ignored > 0) {
      this.ignored--
      return
    }
    const element = this.open.pop()
    if (element === undefined) return
    const parent = this.open.at(-1)
    if (parent === undefined) this.root ??= element
    else parent.children.push(element)
  }

  private addText(text: string): void {
    const element = this.open.at(-1)
    if (element !== undefined && this.ignored === 0) element.text += text
  }
}
