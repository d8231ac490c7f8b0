import{a}from"./chunk-DHDRVKQJ.js";import"./chunk-6QSUDFUF.js";import"./chunk-O6QIK65Y.js";import"./chunk-A6E2MVYL.js";export{a as WalletAddress};
