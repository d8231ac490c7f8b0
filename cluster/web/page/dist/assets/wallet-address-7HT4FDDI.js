import{a}from"./chunk-YVN4MXMM.js";import"./chunk-MWHMSLL7.js";import"./chunk-BE23VP62.js";import"./chunk-L5WODPR3.js";export{a as WalletAddress};
