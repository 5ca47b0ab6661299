package org.hito.identity.web;

import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.hito.command.InputChecks;
import org.hito.identity.token.TokenRequest;
import org.hito.platform.problem.BadInput;
import org.springframework.http.converter.HttpMessageNotReadableException;
import org.springframework.http.server.ServletServerHttpRequest;
import org.springframework.stereotype.Component;
import org.springframework.util.StreamUtils;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * Reads the optional body of {@code POST /api/tokens}. Unlike {@code @RequestBody}, it accepts an empty body of any content
 * type, as curl and many HTTP libraries send it.
 */
@Component
class TokenRequestReader {

    private final JsonMapper json;
    private final InputChecks checks;

    TokenRequestReader(JsonMapper json, InputChecks checks) {
        this.json = json;
        this.checks = checks;
    }

    TokenRequest read(HttpServletRequest request) throws IOException {
        // Ignoring a scope that was sent as a form would create a token with more rights than requested.
        if (request.getParameterMap().keySet().stream().anyMatch(it -> !it.equals("lang"))) {
            throw new BadInput("problem.token-needs-json");
        }
        String body = StreamUtils.copyToString(request.getInputStream(), StandardCharsets.UTF_8)
                .strip();
        try {
            TokenRequest sent = json.readValue(body.isEmpty() || body.equals("null") ? "{}" : body, TokenRequest.class);
            checks.start("create-token", sent).validate();
            return checks.checked("create-token", sent);
        } catch (JacksonException malformed) {
            throw new HttpMessageNotReadableException("Invalid JSON", malformed, new ServletServerHttpRequest(request));
        }
    }
}
