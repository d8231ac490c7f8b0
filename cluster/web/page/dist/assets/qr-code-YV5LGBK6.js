import{a}from"./chunk-LXDH7OJL.js";import"./chunk-YF72VYU4.js";import"./chunk-7TXQGNMD.js";export{a as qrCode};
