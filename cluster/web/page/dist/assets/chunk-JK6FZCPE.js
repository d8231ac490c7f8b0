import{j as n}from"./chunk-JXJ53VCC.js";import{c as e}from"./chunk-P5E4SSGA.js";var p=(t,s=t)=>t&&e`${n(t,e`<span translate="yes">${s}</span>`)}`;export{p as a};
