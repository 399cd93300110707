import { type CodePage, errorPage as page, warningPage } from './page.js'

const model = (inside: string, more = '') =>
  `<opsa-mef>\n  <define-fault-tree name="T">\n${inside
    .split('\n')
    .map(line => `    ${line}`)
    .join('\n')}\n  </define-fault-tree>${more}\n</opsa-mef>`
const gate = (formula: string) => `<define-gate name="top">${formula}</define-gate>`
const event = (name: string, expression = '<float value="0.01"/>') =>
  `<define-basic-event name="${name}">${expression}</define-basic-event>`
const a = '<basic-event name="a"/>'
const either = gate(`<or>${a}<basic-event name="b"/></or>`)
const both = `${event('a')}\n${event('b')}`
const good = model(`${either}\n${both}`)

const group = (factor: string) =>
  model(either) // The group declares its members.
    .replace(
      '\n</opsa-mef>',
      `\n  <define-CCF-group name="G" model="beta-factor">\n    <members>${a}<basic-event name="b"/></members>\n    <distribution><float value="0.01"/></distribution>\n    ${factor}\n  </define-CCF-group>\n</opsa-mef>`,
    )

/** F6xx: fault trees in the Open-PSA Model Exchange Format. */
export const faultTreePages: readonly CodePage[] = [
  page(
    'F601',
    'not well-formed XML',
    'The file is not XML: its tags do not match, a quote is missing, or an entity is unknown. Only the first error is reported, because the rest of the file cannot be read reliably.',
    good.replace('</define-fault-tree>', ''),
    good,
  ),
  page(
    'F602',
    'entities are not expanded',
    'A document type may declare entities, which can fetch other files or grow without bounds. `nines` never fetches or expands them, and refuses a declaration instead of ignoring it. `<!DOCTYPE opsa-mef>` alone is accepted.',
    `<!DOCTYPE opsa-mef [<!ENTITY x "y">]>\n${good}`,
    `<!DOCTYPE opsa-mef>\n${good}`,
  ),
  page(
    'F603',
    'nested too deep',
    'The maximum is 500 levels. Name parts of a formula with `define-gate`, and parts of an expression with `define-parameter`. Chains of names may have any length.',
  ),
  page(
    'F604',
    'unknown element',
    'The element is not allowed here. The help suggests the closest name, or lists the allowed elements.',
    good.replace(/or>/g, 'orr>'),
    good,
  ),
  page(
    'F605',
    'unknown attribute',
    'The element has no such attribute. It is not ignored, because a misspelt `min` would change the meaning of a gate.',
    good.replace('basic-event name="b"/>', 'basic-event nmae="b" name="b"/>'),
    good,
  ),
  page('F606', 'a missing attribute', 'The element needs this attribute.', good.replace(' name="top"', ''), good),
  page(
    'F607',
    'an invalid value',
    'The value of an attribute is not a number, is not one of the allowed words, has the wrong unit, or is empty. Units are not converted.',
    good.replace('"0.01"', '"1 %"'),
    good,
  ),
  page(
    'F608',
    'not supported',
    'The element would change the meaning of the fault trees, fetch another file or run foreign code. Pass all files of a model together: `nines solve model.xml data.xml`.',
    good.replace('<opsa-mef>', '<opsa-mef>\n  <include file="data.xml"/>'),
    good,
  ),
  page(
    'F611',
    'defined twice',
    'Gates, basic events and house events share one namespace, and parameters have another. A name that is `private` to a component may be reused. The members of a common-cause group are defined by the group.',
    model(`${either}\n${both}\n${event('a', '<float value="0.02"/>')}`),
    good,
  ),
  page(
    'F612',
    'an undefined name',
    'A formula or expression refers to a name that no file defines. Pass all files of a model together.',
    model(`${either}\n${event('a')}`),
    good,
  ),
  page(
    'F613',
    'a name of the wrong kind',
    'A formula refers to a gate as a basic event, or the like. `<event name="…"/>` refers to either.',
    good.replace(a, '<gate name="a"/>'),
    good,
  ),
  page(
    'F614',
    'the wrong number of arguments',
    'Examples are a gate without arguments, a negation of two events, and an exponential without a time.',
    model(`${gate('<and/>')}\n${both}`),
    good,
  ),
  page(
    'F615',
    'an impossible k of n',
    '`atleast` needs a `min` from 1 to the number of its arguments. `cardinality` needs a `min` that is not above its `max`.',
    model(`${gate(`<atleast min="3">${a}<basic-event name="b"/></atleast>`)}\n${both}`),
    good,
  ),
  page(
    'F616',
    'definitions in a circle',
    'A gate or parameter depends on itself through others. The message lists them in order.',
    model(
      `${gate('<or><gate name="g"/><basic-event name="a"/></or>')}\n<define-gate name="g"><gate name="top"/></define-gate>\n${event('a')}`,
    ),
    good,
  ),
  page(
    'F617',
    'a probability outside 0 to 1',
    'The expression of a basic event is negative or above 1. `exponential` converts a rate to a probability.',
    good.replace('"0.01"', '"1.5"'),
    good,
  ),
  page(
    'F618',
    'an expression without a value',
    'An argument is outside the domain of the expression, such as a negative rate, a division by 0 or bounds in the wrong order.',
    good.replace('<float value="0.01"/>', '<exponential><float value="-1"/><system-mission-time/></exponential>'),
    good,
  ),
  page(
    'F619',
    'an incomplete common-cause group',
    'A group needs at least two members, one distribution, and factors. `beta-factor` has one factor. `MGL` has factors from level 2, and `alpha-factor` and `phi-factor` from level 1. Each level must occur once, without gaps.',
    group('<factor level="1"><float value="0.1"/></factor>'),
    group('<factor level="2"><float value="0.1"/></factor>'),
  ),
  page(
    'F620',
    'an event without a probability',
    'A basic event has no expression. Some models have the probabilities in a `model-data` element of another file. Pass both files.',
    model(`${either}\n${event('a', '')}\n${event('b')}`),
    good,
  ),
  page(
    'F621',
    'too large',
    'A common-cause group has an event for every combination of members that may fail together, at most 100,000. A `beta-factor` group has only one more event than members. In other models, leave out the factors of high levels.',
  ),
  page(
    'F622',
    'nothing to solve',
    'The files define no gates, so there is no top event. Event trees alone cannot be solved.',
    '<opsa-mef/>',
    good,
  ),
  warningPage(
    'F631',
    'remark',
    'an ignored part of a model',
    'Event trees, initiating events and consequences are ignored, because only fault trees are solved. This does not change the meaning of the fault trees.',
    good.replace('<opsa-mef>', '<opsa-mef>\n  <define-initiating-event name="I"/>'),
    good,
  ),
]
