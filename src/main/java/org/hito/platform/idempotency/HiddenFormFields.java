package org.hito.platform.idempotency;

import jakarta.servlet.http.HttpServletRequest;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import org.hito.platform.PersonPrincipal;
import org.hito.platform.rejection.UnsentForm;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.security.crypto.keygen.Base64StringKeyGenerator;
import org.springframework.security.crypto.keygen.StringKeyGenerator;
import org.springframework.stereotype.Component;
import org.springframework.web.servlet.support.RequestDataValueProcessor;

/**
 * Adds two hidden fields to every POST form: an idempotency key, so that a double click takes effect once, and the form's
 * {@link UnsentForm#AUTHOR}. Spring uses a single processor for hidden fields, so this wraps the one for the CSRF token.
 */
@Component
class HiddenFormFields implements BeanPostProcessor {

    private static final String POSTS = HiddenFormFields.class.getName() + ".posts";
    private static final String KEY = HiddenFormFields.class.getName() + ".key";
    private static final StringKeyGenerator KEYS = new Base64StringKeyGenerator(Base64.getUrlEncoder(), 18);

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        return bean instanceof RequestDataValueProcessor csrf ? new WithKey(csrf) : bean;
    }

    private record WithKey(RequestDataValueProcessor csrf) implements RequestDataValueProcessor {

        @Override
        public String processAction(HttpServletRequest request, String action, String method) {
            request.setAttribute(POSTS, "POST".equalsIgnoreCase(method));
            return csrf.processAction(request, action, method);
        }

        /** The forms of one page share a key. Their paths and values distinguish them. */
        @Override
        public Map<String, String> getExtraHiddenFields(HttpServletRequest request) {
            Map<String, String> fields =
                    new LinkedHashMap<>(Objects.requireNonNullElse(csrf.getExtraHiddenFields(request), Map.of()));
            if (Boolean.TRUE.equals(request.getAttribute(POSTS))) {
                if (request.getAttribute(KEY) == null) {
                    request.setAttribute(KEY, KEYS.generateKey());
                }
                fields.put(Idempotency.FIELD, (String) request.getAttribute(KEY));
                Authentication user = SecurityContextHolder.getContext().getAuthentication();
                if (user != null && user.getPrincipal() instanceof PersonPrincipal person) {
                    fields.put(UnsentForm.AUTHOR, person.personId().toString());
                }
            }
            return fields;
        }

        @Override
        public String processFormFieldValue(
                HttpServletRequest request, @Nullable String name, String value, String type) {
            return csrf.processFormFieldValue(request, name, value, type);
        }

        @Override
        public String processUrl(HttpServletRequest request, String url) {
            return csrf.processUrl(request, url);
        }
    }
}
