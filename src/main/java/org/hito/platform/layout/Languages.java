package org.hito.platform.layout;

import jakarta.servlet.http.HttpServletRequest;
import java.time.Duration;
import java.util.Locale;
import java.util.Set;
import org.hito.platform.RequestPaths;
import org.jspecify.annotations.Nullable;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.i18n.LocaleContext;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.context.i18n.SimpleLocaleContext;
import org.springframework.core.Ordered;
import org.springframework.http.HttpHeaders;
import org.springframework.web.servlet.LocaleResolver;
import org.springframework.web.servlet.config.annotation.InterceptorRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;
import org.springframework.web.servlet.i18n.CookieLocaleResolver;
import org.springframework.web.servlet.i18n.LocaleChangeInterceptor;

/**
 * Resolves the user's language: Spanish, unless the user chose English or the browser prefers it. {@code ?lang=en} on any
 * page sets the choice.
 */
@Configuration(proxyBeanMethods = false)
class Languages implements WebMvcConfigurer {
    static final Locale SPANISH = Locale.forLanguageTag("es");
    private static final Set<String> SPOKEN = Set.of("es", "en");

    /** Public pages set no cookie: the language is only in the URL and is not remembered. */
    private static final String[] PUBLIC = {"/public", "/public/**"};

    /** Background work (timers, demo data) also uses Spanish, regardless of the machine's locale. */
    Languages() {
        LocaleContextHolder.setDefaultLocale(SPANISH);
    }

    @Bean
    LocaleResolver localeResolver() {
        CookieLocaleResolver resolver = new CookieLocaleResolver("lang") {
            @Override
            protected @Nullable Locale parseLocaleValue(String value) {
                return supported(value);
            }

            @Override
            public Locale resolveLocale(HttpServletRequest request) {
                return isPublic(request) ? ofAddress(request) : super.resolveLocale(request);
            }

            @Override
            public LocaleContext resolveLocaleContext(HttpServletRequest request) {
                return isPublic(request)
                        ? new SimpleLocaleContext(ofAddress(request))
                        : super.resolveLocaleContext(request);
            }
        };
        resolver.setCookieMaxAge(Duration.ofDays(365));
        resolver.setCookieSameSite("Lax");
        resolver.setDefaultLocaleFunction(Languages::fromAcceptHeader);
        return resolver;
    }

    @Override
    public void addInterceptors(InterceptorRegistry registry) {
        LocaleChangeInterceptor choice = new LocaleChangeInterceptor() {
            @Override
            protected @Nullable Locale parseLocaleValue(String value) {
                return supported(value);
            }
        };
        choice.setParamName("lang");
        // first, so that the errors of other interceptors are in the chosen language
        registry.addInterceptor(choice).excludePathPatterns(PUBLIC).order(Ordered.HIGHEST_PRECEDENCE);
        registry.addInterceptor(new ThemeChoice()).excludePathPatterns(PUBLIC);
    }

    private static boolean isPublic(HttpServletRequest request) {
        String path = RequestPaths.of(request);
        return path.equals("/public") || path.startsWith("/public/");
    }

    private static Locale ofAddress(HttpServletRequest request) {
        String choice = request.getParameter("lang");
        Locale chosen = choice == null ? null : supported(choice);
        return chosen == null ? fromAcceptHeader(request) : chosen;
    }

    private static @Nullable Locale supported(String value) {
        return SPOKEN.contains(value) ? Locale.forLanguageTag(value) : null;
    }

    private static Locale fromAcceptHeader(HttpServletRequest request) {
        String header = request.getHeader(HttpHeaders.ACCEPT_LANGUAGE);
        if (header == null) {
            return SPANISH;
        }
        try {
            return Locale.LanguageRange.parse(header).stream()
                    .filter(range -> range.getWeight() > 0)
                    .map(range -> Locale.forLanguageTag(range.getRange()).getLanguage())
                    .filter(SPOKEN::contains)
                    .findFirst()
                    .map(Locale::forLanguageTag)
                    .orElse(SPANISH);
        } catch (IllegalArgumentException unreadable) {
            return SPANISH;
        }
    }
}
