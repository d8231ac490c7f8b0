import{a}from"./chunk-NE44H2Y4.js";import"./chunk-KCMRWEQQ.js";import"./chunk-JXB3BNV2.js";import"./chunk-BNOG2JFA.js";import"./chunk-KIW2QMXF.js";export{a as WalletAddress};
