import{a}from"./chunk-NGK6YJUF.js";import"./chunk-BRJI2KEC.js";import"./chunk-FYVAVWCG.js";import"./chunk-L5WODPR3.js";export{a as WalletAddress};
