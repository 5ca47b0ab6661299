package org.hito.integration.webhook;

import java.net.URI;
import java.net.URISyntaxException;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.hito.command.InputCheck;
import org.hito.form.FieldError;
import org.hito.integration.event.EventTypes;
import org.hito.platform.outbound.AddressGuard;
import org.hito.platform.outbound.PrivateAddressException;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.util.StringUtils;

/** Validates the fields that creating and editing a webhook have in common. */
@Component
class WebhookInputValidator {

    static final List<String> ALL_TYPES = List.of("*");

    private static final int MAX_URL = 2_000;
    private static final int MAX_NAME = 100;
    private static final int MAX_PORT = 65_535;
    private static final String URL = "url";

    private final EventTypes eventTypes;
    private final AddressGuard guard;

    WebhookInputValidator(EventTypes eventTypes, AddressGuard guard) {
        this.eventTypes = eventTypes;
        this.guard = guard;
    }

    /** Looks the host up in the DNS. */
    String url(@Nullable String sent, InputCheck check) {
        String url = check.text(URL, sent, MAX_URL);
        check.between(Set.of(URL), () -> urlErrors(url));
        return url;
    }

    /** Null if it is blank. */
    @Nullable
    String name(@Nullable String sent, InputCheck check) {
        return StringUtils.hasText(sent) ? check.line("name", sent, MAX_NAME) : null;
    }

    List<String> types(@Nullable List<String> sent, InputCheck check) {
        if (sent == null || sent.isEmpty()) {
            return ALL_TYPES;
        }
        List<String> patterns = sent.stream().map(String::valueOf).distinct().toList();
        patterns.stream()
                .filter(pattern -> eventTypes.names().stream().noneMatch(type -> EventTypes.matches(pattern, type)))
                .findFirst()
                .ifPresent(unknown -> check.add(new FieldError(
                        "types", "option", Map.of("kind", "event-type", "actual", StringUtils.truncate(unknown)))));
        return patterns;
    }

    private List<FieldError> urlErrors(String url) {
        FieldError malformed = new FieldError(URL, "pattern", Map.of("kind", "webhook-url"));
        try {
            URI uri = new URI(url);
            boolean http = "https".equalsIgnoreCase(uri.getScheme()) || "http".equalsIgnoreCase(uri.getScheme());
            if (!http || uri.getHost() == null || uri.getRawUserInfo() != null || uri.getPort() > MAX_PORT) {
                return List.of(malformed);
            }
            guard.check(uri.getHost());
            return List.of();
        } catch (URISyntaxException e) {
            return List.of(malformed);
        } catch (PrivateAddressException e) {
            return List.of(new FieldError(URL, "option", Map.of("kind", "private-address")));
        } catch (UnknownHostException e) {
            // The receiver may not exist yet. Its address is checked again before each delivery.
            return List.of();
        }
    }
}
