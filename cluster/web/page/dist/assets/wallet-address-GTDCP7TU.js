import{a}from"./chunk-Y26WFMHR.js";import"./chunk-BOMT2XXO.js";import"./chunk-TDMC75YQ.js";import"./chunk-YUGXYYUZ.js";import"./chunk-5PQNY5ZP.js";export{a as WalletAddress};
