package org.hito.identity.web;

import java.util.regex.Pattern;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.config.annotation.web.configurers.HeadersConfigurer;
import org.springframework.security.web.header.writers.CrossOriginOpenerPolicyHeaderWriter.CrossOriginOpenerPolicy;
import org.springframework.security.web.header.writers.CrossOriginResourcePolicyHeaderWriter.CrossOriginResourcePolicy;
import org.springframework.security.web.header.writers.ReferrerPolicyHeaderWriter.ReferrerPolicy;

/** Adds the security headers to every response. A header that a controller sets itself is not overwritten. */
final class SecurityHeaders {

    private static final String CONTENT = String.join(
            "; ",
            "default-src 'none'",
            "script-src 'self'",
            "style-src 'self'",
            "img-src 'self' data:",
            "font-src 'self'",
            "connect-src 'self'",
            "form-action 'self'",
            "frame-ancestors 'none'",
            "base-uri 'none'",
            "manifest-src 'self'");

    /** The OpenAPI page needs its inline styles. Its scripts follow the same policy as all others. */
    private static final String OF_API_PAGE = CONTENT.replace("style-src 'self'", "style-src 'self' 'unsafe-inline'");

    private static final Pattern MODEL_EDITOR = Pattern.compile("/model-releases/[^/]+/edit");

    /** The watermark of dmn-js and its dialog have fixed style attributes, and its licence forbids changing them. */
    private static final String OF_MODEL_EDITOR = String.join(
            " ",
            CONTENT + "; style-src-attr 'unsafe-hashes'",
            "'sha256-CA/eh4+2R0J7cEQ14gBMtx834RIOjzMUqCM+evtrkp4='",
            "'sha256-r3vOsuepBDg6tz/cOusiNJ9Y4Lp9hGQTT7pzDks1Xxc='",
            "'sha256-ZG9bHUWWXDZyu7zfItuLwGK+cah/hweM0RfXpZpxZVM='",
            "'sha256-JpvvTIK7ulxf/3oA+AUuVbO9Labs8npGWGm9X9nGIWw='",
            "'sha256-9OIpRRx0bq4t4s2zyqbocMNwedniLDaxLB+FlLIjNgM='",
            "'sha256-GAdrtwahSjGXI0UQQnfyEVtPn+wfgQxvyrjyQuByfuU='");

    private SecurityHeaders() {}

    static void writeForApiPage(HeadersConfigurer<HttpSecurity> headers) {
        write(headers, OF_API_PAGE);
    }

    static void write(HeadersConfigurer<HttpSecurity> headers) {
        write(headers, CONTENT);
        headers.addHeaderWriter((request, response) -> {
            if (MODEL_EDITOR.matcher(request.getServletPath()).matches()) {
                response.setHeader("Content-Security-Policy", OF_MODEL_EDITOR);
            }
        });
    }

    private static void write(HeadersConfigurer<HttpSecurity> headers, String content) {
        headers.contentSecurityPolicy(policy -> policy.policyDirectives(content))
                .referrerPolicy(policy -> policy.policy(ReferrerPolicy.SAME_ORIGIN))
                .permissionsPolicyHeader(
                        policy -> policy.policy("camera=(), geolocation=(), microphone=(), payment=(), usb=()"))
                .crossOriginOpenerPolicy(policy -> policy.policy(CrossOriginOpenerPolicy.SAME_ORIGIN))
                .crossOriginResourcePolicy(policy -> policy.policy(CrossOriginResourcePolicy.SAME_ORIGIN));
    }
}
