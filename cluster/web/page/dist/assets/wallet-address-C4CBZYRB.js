import{a}from"./chunk-SSSXXX6Q.js";import"./chunk-TANRUHFE.js";import"./chunk-5TSUAID4.js";import"./chunk-ZPCDXLJK.js";export{a as WalletAddress};
