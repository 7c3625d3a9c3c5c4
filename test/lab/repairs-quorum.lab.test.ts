/** Two or all of three units lose their data. */
import { fixedCases } from "../repairs/fixed-cases.ts";

const secured = "bootstrap=existing,security=mutual,version=3.5.30";

fixedCases("units", {
  "a lost quorum": `${secured},victims=majority,majorityFrom=last`,
  "a lost quorum without bootstrap settings": "bootstrap=stripped,victims=majority,security=mutual,version=3.7.3",
  "the damage of all databases after a restore": `${secured},victims=all,history=restored`,
  "the loss of all data after a restore": `${secured},victims=all,fault=emptied,history=restored`,
});
