package org.hito.identity.person;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.hito.identity.InvalidAccountData;
import org.hito.identity.Role;
import org.hito.platform.problem.InvalidData;
import org.hito.platform.text.InvisibleCharacters;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Validates the data of a person's account. */
@Component
public class PersonRules {

    private static final int LONGEST_NAME = 120;
    private static final int LONGEST_EMAIL = 200;
    private static final Pattern USERNAME = Pattern.compile("[a-z0-9][a-z0-9._-]{1,63}");
    private static final Pattern EMAIL = Pattern.compile("[^\\s@\\p{Cntrl}]+@[^\\s@\\p{Cntrl}]+\\.[^\\s@\\p{Cntrl}]+");

    private final MessageSource texts;
    private final AccountAddresses addresses;

    PersonRules(MessageSource texts, AccountAddresses addresses) {
        this.texts = texts;
        this.addresses = addresses;
    }

    public Check check() {
        return new Check();
    }

    /** Collects all errors, so that they are reported together. */
    public final class Check {

        private final List<InvalidData.Error> errors = new ArrayList<>();

        public Check username(String username) {
            return USERNAME.matcher(username).matches() ? this : refuse("username", "pattern");
        }

        public Check displayName(String name) {
            return name("displayName", name);
        }

        /** The name of a token or a service account. */
        public Check name(String name) {
            return name("name", name);
        }

        private Check name(String field, String name) {
            if (InvisibleCharacters.isBlank(name)) {
                return refuse(field, "required");
            }
            if (name.length() > LONGEST_NAME) {
                return refuse(field, "maxLength", LONGEST_NAME);
            }
            return InvisibleCharacters.hasForbiddenInLine(name) ? refuse(field, "pattern") : this;
        }

        public Check email(@Nullable String email) {
            return email == null
                            || (email.length() <= LONGEST_EMAIL
                                    && EMAIL.matcher(email).matches())
                    ? this
                    : refuse("email", "pattern");
        }

        /** An address that an account is about to get must be well-formed and nobody else's. */
        public Check newEmail(@Nullable String email) {
            if (!check().email(email).refuses()) {
                addresses.holder(email).ifPresent(it -> refuse("email", "option", it));
            }
            return email(email);
        }

        /** An auditor verifies what others do, and so may have no other role. */
        public Check roles(Set<Role> roles) {
            return roles.contains(Role.AUDITOR) && roles.size() > 1 ? refuse("roles", "option") : this;
        }

        public Check password(String field, String password, String username) {
            PasswordRules.check(password, username)
                    .ifPresent(it -> errors.add(new InvalidData.Error(
                            field, it.code(), text("identity.refused.password." + it.code(), it.args()))));
            return this;
        }

        public Check refuse(String field, String code, Object... args) {
            errors.add(new InvalidData.Error(field, code, text("identity.refused." + field + "." + code, args)));
            return this;
        }

        public boolean refuses() {
            return !errors.isEmpty();
        }

        public void enforce() {
            if (!errors.isEmpty()) {
                throw refused();
            }
        }

        /** Returns the errors found so far. */
        public List<InvalidData.Error> errors() {
            return List.copyOf(errors);
        }

        public InvalidAccountData refused() {
            return new InvalidAccountData(errors);
        }

        private String text(String key, Object... args) {
            return texts.getMessage(key, args, LocaleContextHolder.getLocale());
        }
    }
}
