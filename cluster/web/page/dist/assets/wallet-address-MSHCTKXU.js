import{a}from"./chunk-WGVWBV3C.js";import"./chunk-ASKHSF3W.js";import"./chunk-LURBRU2V.js";import"./chunk-LBEBO2O2.js";export{a as WalletAddress};
