package org.hito.identity.web;

import jakarta.servlet.http.HttpServletRequest;
import java.net.URI;
import java.net.URISyntaxException;
import org.hito.platform.RequestPaths;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.web.servlet.support.ServletUriComponentsBuilder;
import org.springframework.web.util.UriComponentsBuilder;

/** Determines the page to open after sign-in. It is always a path of this application, which prevents open redirects. */
public final class ReturnPath {

    public static final String HOME = "/";

    private ReturnPath() {}

    /** The requested path, with its query string. */
    static String requested(HttpServletRequest request) {
        String query = request.getQueryString();
        return RequestPaths.of(request) + (query == null ? "" : "?" + query);
    }

    /** The page from which a form was sent or a fragment was loaded. */
    static String referring(HttpServletRequest request) {
        String root = ServletUriComponentsBuilder.fromContextPath(request).toUriString();
        String referrer = request.getHeader(HttpHeaders.REFERER);
        return referrer != null && referrer.startsWith(root) ? checked(referrer.substring(root.length())) : HOME;
    }

    /** The address of a sign-in step that remembers the page to open afterwards. */
    public static String leadingTo(String step, @Nullable String to) {
        String target = checked(to);
        return HOME.equals(target)
                ? step
                : UriComponentsBuilder.fromUriString(step)
                        .queryParam("to", "{to}")
                        .encode()
                        .buildAndExpand(target)
                        .toUriString();
    }

    /** Returns the path if it is local to this application, otherwise the start page. */
    public static String checked(@Nullable String path) {
        if (path == null || !path.startsWith("/") || path.startsWith("//") || path.indexOf('\\') >= 0) {
            return HOME;
        }
        try {
            URI uri = new URI(path);
            boolean own = uri.getScheme() == null && uri.getRawAuthority() == null && !path.startsWith("/sign-");
            return own ? uri.toASCIIString() : HOME;
        } catch (URISyntaxException e) {
            return HOME;
        }
    }
}
