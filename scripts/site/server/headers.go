package server

// ContentSecurityPolicy is the strictest policy that the pages work under: own-origin resources,
// WebAssembly and one Trusted Types policy. Change a page rather than loosen it.
const ContentSecurityPolicy = "default-src 'none'; script-src 'self' 'wasm-unsafe-eval'; " +
	"style-src 'self'; img-src 'self'; connect-src 'self'; manifest-src 'self'; " +
	"base-uri 'none'; form-action 'none'; require-trusted-types-for 'script'; " +
	"trusted-types kaen-log"

// HeadersFile is the file from which Cloudflare, and some other hosts, read response headers.
const HeadersFile = "_headers"

// The files of the element, and the page that stands in others' frames, are for everybody's pages.
const crossOrigin = "  Access-Control-Allow-Origin: *\n" +
	"  Cross-Origin-Resource-Policy: cross-origin\n"

// A level of the workshop may stand in anybody's frame.
const framable = "  ! Content-Security-Policy\n" +
	"  Content-Security-Policy: " + ContentSecurityPolicy + "\n"

// Headers is the contents of HeadersFile. Later rules add to earlier ones; "!" removes a header.
const Headers = `/*
  Content-Security-Policy: ` + ContentSecurityPolicy + `; frame-ancestors 'none'
  X-Content-Type-Options: nosniff
  Referrer-Policy: no-referrer
/assets/*
  ! Cache-Control
  Cache-Control: public, max-age=31536000, immutable
/embed.html
  ! Content-Security-Policy
  Content-Security-Policy: ` + ContentSecurityPolicy + `; worker-src 'self' blob:
` + crossOrigin + `/workshop-*
` + framable + `/en/workshop-*
` + framable + `/embed/*
  ! Content-Security-Policy
` + crossOrigin
