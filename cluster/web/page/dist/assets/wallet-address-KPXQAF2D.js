import{a}from"./chunk-FB54DML2.js";import"./chunk-V4KVFJH3.js";import"./chunk-VJZBCRWG.js";import"./chunk-T3U6CBFE.js";export{a as WalletAddress};
