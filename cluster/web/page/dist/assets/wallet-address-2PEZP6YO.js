import{a}from"./chunk-3FR5ODPF.js";import"./chunk-XBQJ2W7X.js";import"./chunk-TM5DYUKZ.js";import"./chunk-LAGSOJ2G.js";export{a as WalletAddress};
