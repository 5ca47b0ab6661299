package org.hito.identity.community;

import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.hito.platform.community.CommunityProfile;
import org.hito.platform.community.DataController;
import org.hito.platform.problem.BadInput;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.annotation.Order;

/**
 * Declares the settings for the name and contact details of the {@link DataController}, the organisation that is legally
 * responsible for personal data.
 */
@Configuration(proxyBeanMethods = false)
class DataControllerSettings {

    private static final int MAX_TEXT = 200;
    private static final int MAX_PHONE = 60;
    private static final int MIN_PHONE_DIGITS = 6;

    private record Detail(String name, CommunityProfile profile, UnaryOperator<String> reader)
            implements CommunitySetting {

        @Override
        public String configured() {
            return "";
        }

        @Override
        public List<SettingChoice> choices() {
            return List.of();
        }

        @Override
        public Kind kind() {
            return Kind.TEXT;
        }

        @Override
        public Part part() {
            return Part.PERSONAL_DATA;
        }

        @Override
        public String read(String typed) {
            return typed.isEmpty() ? typed : reader.apply(typed);
        }

        @Override
        public Optional<String> note() {
            return !isSet(name) && DataController.SETTINGS.stream().anyMatch(this::isSet)
                    ? Optional.of("community.note.controller-incomplete")
                    : Optional.empty();
        }

        private boolean isSet(String setting) {
            return !profile.decided(setting).orElse("").isEmpty();
        }
    }

    @Bean
    @Order(20)
    CommunitySetting controllerName(CommunityProfile profile) {
        return new Detail(DataController.NAME, profile, typed -> TextSetting.line(typed, 2, MAX_TEXT));
    }

    @Bean
    @Order(21)
    CommunitySetting controllerAddress(CommunityProfile profile) {
        return new Detail(DataController.ADDRESS, profile, typed -> TextSetting.line(typed, 2, MAX_TEXT));
    }

    @Bean
    @Order(22)
    CommunitySetting controllerPhone(CommunityProfile profile) {
        return new Detail(DataController.PHONE, profile, DataControllerSettings::phone);
    }

    @Bean
    @Order(23)
    CommunitySetting privacyPolicy(CommunityProfile profile) {
        return new Detail(DataController.POLICY, profile, DataControllerSettings::webAddress);
    }

    private static String phone(String typed) {
        if (typed.chars().filter(Character::isDigit).count() < MIN_PHONE_DIGITS) {
            throw new BadInput("problem.setting-phone");
        }
        return TextSetting.line(typed, MIN_PHONE_DIGITS, MAX_PHONE);
    }

    /** Pages link to it, so only http and https are accepted. People often omit the scheme. */
    private static String webAddress(String typed) {
        String address = typed.matches("(?is)[a-z][a-z0-9+-]*:.*") ? typed : "https://" + typed;
        if (address.length() > MAX_TEXT
                || !address.matches("(?iU)https?://[\\w-]+(\\.[\\w-]+)+(:\\d+)?([/?#][^\\s\\p{Cntrl}<>\"]*)?")) {
            throw new BadInput("problem.setting-web-address", MAX_TEXT);
        }
        return address;
    }
}
