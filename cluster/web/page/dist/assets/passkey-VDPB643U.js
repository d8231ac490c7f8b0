import{a,b,c,d}from"./chunk-V7GQJCTE.js";import"./chunk-MM5ACMKW.js";import"./chunk-IGIMD7AB.js";import"./chunk-L5WODPR3.js";export{a as Unsupported,b as createPasskey,d as request,c as unlock};
