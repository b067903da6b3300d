// The table of trade-offs between the algorithms. src/ui/pages/learn/trade_offs.rs has the same markup.
import { linked, markup } from "../html.mjs";

/**
 * @typedef {Record<"name" | "idea" | "when" | "used_by" | "complexity" | "consistency" | "fence", string>} RowText
 * @typedef {RowText & { fail_over: [time: string, route: string] }} Row
 */

const COLUMNS = ["algorithm", "use", "complexity", "consistency", "failover"];

/**
 * @param {import("../edition.mjs").Edition} edition
 * @param {string} root
 */
export function tradeOffTable(edition, root) {
  const { text } = edition;
  /** @type {Row[]} */
  const rows = edition.content("interview/trade-off").rows;
  const label = (/** @type {string} */ column) => text(`cheat-sheet-column-${column}`);
  const detail = (/** @type {string} */ column, /** @type {string} */ value) =>
    markup`<small>${label(column)}: ${linked(value)}</small>`;
  const renderRow = (/** @type {Row} */ row) => markup`<tr>
    <th scope="row">${row.name}${detail("winner", row.idea)}</th>
    <td data-label="${label("use")}">${row.when}${detail("used-by", row.used_by)}</td>
    <td data-label="${label("complexity")}">${row.complexity}</td>
    <td data-label="${label("consistency")}">${row.consistency}${detail("token", row.fence)}</td>
    <td data-label="${label("failover")}"><a href="${root}${row.fail_over[1]}">${row.fail_over[0]}</a></td>
  </tr>`;
  return markup`<div class="trade-offs" id="trade-offs" role="group" aria-label="${text("cheat-sheet-table")}">
    <p><b>${text("cheat-sheet-question")}</b> ${text("cheat-sheet-summary")}</p>
    <table>
      <thead><tr>${COLUMNS.map((column) => markup`<th scope="col">${label(column)}</th>`)}</tr></thead>
      <tbody>${rows.map(renderRow)}</tbody>
    </table>
    <p class="fine-print">${text("cheat-sheet-method")} ${text("cheat-sheet-outliers")}</p>
  </div>`;
}
