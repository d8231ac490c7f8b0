import{a,b,c,d}from"./chunk-WVLFXSHD.js";import"./chunk-UCJCTLKQ.js";import"./chunk-EWJRB2D7.js";import"./chunk-AXPPZ3O2.js";export{a as Unsupported,b as createPasskey,d as request,c as unlock};
