import{a}from"./chunk-A7Y2COUX.js";import"./chunk-ZBROO2HV.js";import"./chunk-V7LE6ZEI.js";import"./chunk-QR4VDYGK.js";export{a as WalletAddress};
