import{a}from"./chunk-JVTMSUGU.js";import"./chunk-UXQA6KSL.js";import"./chunk-RETY2GSR.js";import"./chunk-7TXQGNMD.js";export{a as WalletAddress};
