package org.hito.platform;

import jakarta.servlet.RequestDispatcher;
import jakarta.servlet.http.HttpServletRequest;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Helpers for the request's path within the application, which also work during an error dispatch. */
public final class RequestPaths {

    /** The path of a request whose request line cannot be parsed. */
    private static final String NONE = "";

    private static final Pattern ENCODED = Pattern.compile("(?:%[0-9A-Fa-f]{2})+");

    private RequestPaths() {}

    public static String of(HttpServletRequest request) {
        Object failed = request.getAttribute(RequestDispatcher.ERROR_REQUEST_URI);
        String path = failed instanceof String uri ? uri : request.getRequestURI();
        return path == null
                ? NONE
                : path.substring(Math.min(request.getContextPath().length(), path.length()));
    }

    /** Decodes a URL for display. Reserved and unreadable characters stay encoded. */
    public static String readable(String address) {
        int query = address.indexOf('?') + 1;
        String spaced = query == 0
                ? address
                : address.substring(0, query) + address.substring(query).replace('+', ' ');
        return ENCODED.matcher(spaced).replaceAll(it -> Matcher.quoteReplacement(decoded(it.group())));
    }

    private static String decoded(String encoded) {
        byte[] bytes = HexFormat.of().parseHex(encoded.replace("%", ""));
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes))
                    .toString()
                    .chars()
                    .mapToObj(it -> it < ' ' || it == 0x7F || "%&=+#".indexOf(it) >= 0
                            ? "%%%02X".formatted(it)
                            : String.valueOf((char) it))
                    .collect(Collectors.joining());
        } catch (CharacterCodingException unreadable) {
            return encoded;
        }
    }
}
