import"./chunk-NE44H2Y4.js";import{a as Tt,d as xt,e as At}from"./chunk-LGEQFWOE.js";import{c as _t}from"./chunk-YDY23C3M.js";import{b as Pt,c as Z}from"./chunk-B6DZZ6VK.js";import"./chunk-KCMRWEQQ.js";import{c as vt,e as $t}from"./chunk-7FJFS6GY.js";import"./chunk-XAHHQRK6.js";import{C as tt,a as j,e as kt,f as P,i as St,m as Ct,p as U,u as Et,v as G,x as Wt}from"./chunk-WOKPA2I7.js";import{c}from"./chunk-JXB3BNV2.js";import{a as C,c as w}from"./chunk-BNOG2JFA.js";import"./chunk-X3FGRMSB.js";import{$ as gt,A as H,E as Q,I as yt,N as m,_ as bt,a as l,b as u,c as h,d as ht,e as f,i,ja as D,ka as V,l as ft,n as T,na as z,o as wt,v as O}from"./chunk-KIW2QMXF.js";var Ht=6e4,jt=11*6e4,Gt=15*6e4,Nt=new Map,st=new Map,et=new Set,k=()=>c.session?.address??"",S=()=>Nt.get(k()),Rt=()=>st.get(k())??"",It=()=>{st.delete(k())},$=(e=k())=>St(P[`payments ${e}`]),E=()=>$().some(({wait:e})=>e!=="booking"),_=e=>e.replace(/^./,o=>o.toUpperCase()).replace(/\.?$/,".");function x(e,o,t){let s=$(e).filter(({authorization:n})=>n!==o.authorization);t?st.set(e,t):s.push(o),P[`payments ${e}`]=JSON.stringify(s),V()}var ot=({tappedAt:e,signedAt:o})=>e!==void 0&&(!wt()||T()>e+Ht&&T()<o+jt),Mt=e=>x(k(),{...e,tappedAt:T()});async function nt(){let e=k();for(let t of $(e))t.wait!=="booking"&&Dt(e,t,!1);let o=await H("/v1/wallet");Nt.set(e,o);for(let t of $(e))t.entry===void 0||t.entry>o.booked_entry||(c.session?.account||(await c.loadSession()).account)&&x(e,t,`${m(t.amount)} is in your cash.`);return V(),o}var at=()=>document.querySelector("meta[name=vault]")?.content??c.status.vault.address;function Kt({primaryType:e,message:o},t,s){let[n,a=""]=t.split(".");if(!(e===(s?"TransferWithAuthorization":"ReceiveWithAuthorization")&&o.to.toLowerCase()===(s??at()).toLowerCase()&&o.value===String(BigInt(n+a.padEnd(6,"0")))))throw new Error("The server has prepared another payment than yours. Nothing was signed.")}async function Jt(e,o,t){return e===U?(await(await Ct(import("./passkey-PAAGGC6M.js"))).unlock(o)).signData(t):(await kt(e,o,c.status.vault.chain_id),e.request({method:"eth_signTypedData_v4",params:[o,JSON.stringify(t)]}))}async function K(e,o,t){let s=k();It();let n=await $t(()=>Q("/v1/relays/prepare",{amount:o,to:t}));Kt(n.typed_data,o,t);let a=await Jt(e,s,n.typed_data),{authorization:r}=n,d={authorization:r,signature:a,amount:o,to:t,signedAt:T(),wait:"waiting"};t&&(d.tappedAt=T()),x(s,d),Dt(s,d,!0)}async function Dt(e,o,t){if(!et.has(o.authorization)){et.add(o.authorization);for(let s=t;e===k()&&!await Ft(e,o,s);s=!1)await Tt();et.delete(o.authorization)}}async function Ft(e,o,t){let s=$(e).find(({authorization:b})=>b===o.authorization)??o;if(!t&&ot(s))return!1;let{authorization:n,signature:a,amount:r,to:d}=s,p=b=>(x(e,s,b),!0),y;try{y=await Q("/v1/relays",{authorization:n,signature:a})}catch(b){return t&&b instanceof O&&b.status==="rejected"?p(_(b.message)):T()>s.signedAt+Gt?p(`We can\u2019t tell whether ${m(r)} was sent. Check what your wallet holds before you try again.`):(x(e,{...s,wait:"unreachable"}),!1)}return y.state==="failed"?p(`${_(y.message)} Your money is still in your wallet.`):y.state!=="done"?(x(e,{...s,wait:y.state,tappedAt:void 0,refusal:y.message}),!1):(await nt().catch(()=>{}),d?p(`${m(r)} was sent to ${D(d)}.`):(x(e,{...s,wait:"booking",entry:y.entry}),!0))}var Vt=3,it=e=>!!P[`words saved ${e}`],N,zt,Ut,W,J,F,A=class extends z{constructor(){super(...arguments);h(this,N);this.owner="";this.words=[];this.asked=[];this.trouble="";h(this,W,()=>this.querySelector("dialog").close());h(this,J,()=>{let t=this.words.length/Vt;this.trouble="",this.asked=Array.from({length:Vt},(s,n)=>Math.floor((n+Math.random())*t))});h(this,F,t=>{t.preventDefault();let s=[...this.querySelectorAll("input")].map(({value:a})=>a.trim().toLowerCase()),n=this.asked.find((a,r)=>s[r]!==this.words[a]);if(n!==void 0)return void(this.trouble=`Word ${n+1} is not right. Look at the words again.`);P[`words saved ${this.owner}`]="yes",u(this,W).call(this),V()})}firstUpdated(){this.querySelector("dialog").showModal()}updated(t){t.has("asked")&&this.querySelector("input")?.focus()}render(){return i`<dialog class="panel" aria-labelledby="words" @close=${()=>this.remove()}>
      <div class="money">
        <div class="bar">
          <h2 id="words">Your recovery words</h2>
          <button class="close" aria-label="Close" @click=${u(this,W)}>✕</button>
        </div>
        ${this.asked.length?f(this,N,Ut).call(this):f(this,N,zt).call(this)}
      </div>
    </dialog>`}};N=new WeakSet,zt=function(){let t=j(c.status.vault.chain_id);return i`<p>
        Write them on paper, in this order. They open your money if you lose the passkey, or if this site is gone.
        <b>Whoever has them can take it.</b> We never ask for all of them.
      </p>
      <ol class="words" translate="no">
        ${this.words.map(s=>i`<li>${s}</li>`)}
      </ol>
      <small
        >Also keep this: your cash is on ${t}, in the vault ${at()}. Never send USDC there: it would be
        lost.</small
      >
      <button class="main" @click=${it(this.owner)?u(this,W):u(this,J)}>
        I have written them down
      </button>`},Ut=function(){return i`<form @submit=${u(this,F)} @input=${()=>this.trouble=""}>
      <p>Enter these words from your copy.</p>
      ${this.asked.map(t=>i`<label for="word-${t}"><b>Word ${t+1}</b></label>
            <input
              type="text"
              id="word-${t}"
              autocomplete="off"
              autocapitalize="none"
              autocorrect="off"
              spellcheck="false"
            />`)}
      <button class="main">Confirm</button>
      <button type="button" @click=${()=>this.asked=[]}>Show the words again</button>
      <p class="note" role="alert">${this.trouble}</p>
    </form>`},W=new WeakMap,J=new WeakMap,F=new WeakMap,l([w()],A.prototype,"asked",2),l([w()],A.prototype,"trouble",2),A=l([C("words-dialog")],A);async function qt(e){let{words:o}=await _t(e);document.body.append(Object.assign(new A,{owner:e,words:o}))}var rt=3e3,Yt=100,Xt="0xa9059cbb",X=()=>c.session.address,lt=()=>j(c.status.vault.chain_id),dt=()=>`Confirm ${G()===U?"with your passkey":"in your wallet"}`,ct=()=>m(Math.floor(Number(S()?.usdc??0)*100+1e-6)/100);function Lt(){let e=S();return e&&!e.relay?"The exchange cannot pay for gas at the moment. Your money is safe in your wallet.":e?.relay?.obstacle?_(e.relay.obstacle):""}var I=class extends z{constructor(){super(...arguments);this.works="";this.trouble=""}async attempt(t,s){this.works=t,this.trouble="",await s().catch(n=>this.trouble=n instanceof O?_(tt(n)):tt(n)),this.works="",E()&&this.closest(".money")?.scrollIntoView()}button(t,s,n){let a=this.works||(E()?"A payment is on its way":S()?s:"Reading your wallet\u2026");return i`<button class="main" ?disabled=${!!(a||Lt())} @click=${n}>${a||t}</button>
      <p role="alert">${this.trouble||(E()?"":Lt())}</p>`}};l([w()],I.prototype,"works",2),l([w()],I.prototype,"trouble",2);var v,ut,Bt,L,Ot,q=class extends I{constructor(){super(...arguments);h(this,v);h(this,L,()=>this.attempt(dt(),()=>qt(X())))}connectedCallback(){super.connectedCallback(),f(this,v,ut).call(this)}render(){if(!c.status.vault.relays)return i`<p>This exchange pays no gas, so a passkey wallet cannot deposit here. Use a wallet app.</p>`;if(!it(X()))return i`<h2>First, save your recovery words</h2>
        <p>Nobody can reset a passkey. If you lose it, only these twelve words get your money back.</p>
        <button class="main" ?disabled=${!!this.works} @click=${u(this,L)}>
          ${this.works||"Show my recovery words"}
        </button>
        <p role="alert">${this.trouble}</p>`;let{usdc:t="0",relay:s}=S()??{},n=Number(s?.minimum??0),a=Number(t)?Number(t)<n?"Less than the minimum":"":"Waiting for USDC to arrive",r=Et().find(Wt),d=vt(this.access??""),p=s&&!s.obstacle&&this.access!==void 0&&!d;return i`${p?f(this,v,Bt).call(this):""}
      <p>
        Your wallet holds <b>${S()?ct():"\u2026"}</b>. ${n?`The minimum is ${m(n)}.`:""}
      </p>
      ${this.button(`Deposit ${ct()}`,d?"You can\u2019t deposit":a,()=>this.attempt(dt(),()=>K(U,t)))}
      <small>
        <button class="plain link" @click=${u(this,L)}>Show my recovery words</button>
        ${r?i` · <button class="plain link" @click=${()=>f(this,v,Ot).call(this,r)}>Get ${Yt} test USDC</button>`:""}
      </small>`}};v=new WeakSet,ut=async function(){this.access=(await H("/v1/access").catch(()=>{}))?.code,this.access===void 0&&this.isConnected&&setTimeout(()=>f(this,v,ut).call(this),rt)},Bt=function(){let t=Pt(X());return i`<p>Send <b>USDC on ${lt()}</b> to your address. Nothing else counts here, and you need no ETH.</p>
      <wallet-address address=${t}></wallet-address>`},L=new WeakMap,Ot=function(t){let s=[X().slice(2),(Yt*1e6).toString(16)].map(a=>a.padStart(64,"0")),n={to:c.status.vault.usdc,data:Xt+s.join("")};return this.attempt("Getting test USDC\u2026",async()=>{await t.request({method:"eth_requestAccounts"}),await t.request({method:"eth_sendTransaction",params:[n]})})},l([w()],q.prototype,"access",2),q=l([C("passkey-deposit")],q);var R=class extends I{constructor(){super(...arguments);this.to=""}render(){let{usdc:t="0",relay:s}=S()??{},[n,a]=[this.to.trim(),this.amount??(Number(t)?yt(t):"")],[r,d,p]=[gt(a)??0,Number(t),Number(s?.minimum??0)],y=[[!d,"Your wallet is empty"],[!n,"Enter an address"],[!Z(n),"This is no valid address"],[!r,"Enter an amount"],[r>d,"Your wallet holds less"],[r<p&&r<d,"Less than the minimum"],[!G(),"Open the wallet first"]],b=g=>{g.preventDefault(),this.attempt(dt(),async()=>{await K(G(),bt(r),n),[this.to,this.amount]=["",void 0]})},pt=({target:g})=>g.value;return i`<form @submit=${b}>
      <p>Your wallet holds <b>${S()?ct():"\u2026"}</b>. To send your cash, withdraw it first.</p>
      <label for="recipient"><b>Address on ${lt()}</b></label>
      <input
        type="text"
        id="recipient"
        autocomplete="off"
        autocapitalize="none"
        spellcheck="false"
        placeholder="0x…"
        .value=${this.to}
        ?disabled=${!!this.works}
        @input=${g=>this.to=pt(g)}
      />
      ${Z(n)?i`<small>Check all of it: <code translate="no">${n}</code></small>`:""}
      <label for="usdc"><b>Amount in USDC</b></label>
      <input
        type="text"
        id="usdc"
        inputmode="decimal"
        autocomplete="off"
        .value=${a}
        ?disabled=${!!this.works}
        @input=${g=>this.amount=pt(g)}
      />
      <small>
        The address must accept USDC on ${lt()}. This cannot be undone.
        ${p?`The minimum is ${m(p)}, or all that your wallet holds.`:""}
      </small>
      ${this.button(`Send ${m(r)} to ${D(n)}`,y.find(([g])=>g)?.[1])}
    </form>`}};l([w()],R.prototype,"to",2),l([w()],R.prototype,"amount",2),R=l([C("wallet-transfer")],R);function Qt(e){let{amount:o,to:t,wait:s}=e,n=["Signed","The exchange sends it","The network confirms"],a={waiting:"This takes a few seconds. Keep this page open.",sent:"This takes a few seconds.",unreachable:"The exchange cannot send it at the moment. This page keeps trying. It is sent once at most.",booking:"It arrives by itself. You can close this page."}[s];return i`<div class="payment">
    <h2>${t?`Sending ${m(o)} to ${D(t)}`:`Depositing ${m(o)}`}</h2>
    ${xt(t?n:[...n,At()],{waiting:1,unreachable:1,sent:2,booking:3}[s])}
    ${ot(e)?i`<p>
              The exchange has not confirmed this. It is sent once at most, and expires ten minutes after you signed.
            </p>
            <button @click=${()=>Mt(e)}>Send again</button>`:i`<small
            >${e.refusal?`${_(e.refusal)} It can still be sent until ten minutes after you signed.`:a}</small
          >`}
  </div>`}var M,B,mt,Y=class extends z{constructor(){super(...arguments);h(this,B);h(this,M);this.isOld=!1}connectedCallback(){super.connectedCallback(),f(this,B,mt).call(this)}disconnectedCallback(){super.disconnectedCallback(),clearTimeout(u(this,M))}render(){return i`${$().map(Qt)}
      <p role="status"><b>${Rt()}</b></p>
      ${this.isOld?i`<small>Your wallet cannot be read at the moment.</small>`:ft}`}};M=new WeakMap,B=new WeakSet,mt=async function(){let t=E()||!document.hidden&&($().length||document.querySelector("passkey-deposit, wallet-transfer"));this.isOld=!!t&&await nt().then(()=>!1,()=>!0),clearTimeout(u(this,M)),this.isConnected&&ht(this,M,setTimeout(()=>f(this,B,mt).call(this),t?rt:rt/10))},l([w()],Y.prototype,"isOld",2),Y=l([C("relay-progress")],Y);export{q as PasskeyDeposit,Y as RelayProgress,R as WalletTransfer,It as forgetNews,E as isPaying,K as pay};
