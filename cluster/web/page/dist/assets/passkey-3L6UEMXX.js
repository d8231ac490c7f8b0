import{a,b,c,d}from"./chunk-V3ABPQUO.js";import"./chunk-QQBQQGHC.js";import"./chunk-BE23VP62.js";import"./chunk-L5WODPR3.js";export{a as Unsupported,b as createPasskey,d as request,c as unlock};
