import{a}from"./chunk-WOGBYE5U.js";import"./chunk-LXDH7OJL.js";import"./chunk-YF72VYU4.js";import"./chunk-7TXQGNMD.js";export{a as WalletAddress};
