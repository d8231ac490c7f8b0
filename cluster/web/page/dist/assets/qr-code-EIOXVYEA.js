import{a}from"./chunk-OO4KNJIH.js";import"./chunk-GE2T4DUO.js";import"./chunk-T3U6CBFE.js";export{a as qrCode};
