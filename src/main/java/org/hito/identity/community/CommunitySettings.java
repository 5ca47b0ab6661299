package org.hito.identity.community;

import java.util.Optional;
import org.hito.platform.RequestCache;
import org.hito.platform.community.CommunityProfile;
import org.springframework.stereotype.Component;

/** Gives modules the current values of community settings. */
@Component
public class CommunitySettings {

    private final SettingTable table;
    private final CommunityProfile profile;

    CommunitySettings(SettingTable table, CommunityProfile profile) {
        this.table = table;
        this.profile = profile;
    }

    private record CacheKey(String setting) {}

    public String value(CommunitySetting setting) {
        return decided(setting).map(SettingTable.StoredSetting::value).orElseGet(setting::configured);
    }

    /** The stored value of a setting, without its default. */
    public Optional<String> stored(String setting) {
        return RequestCache.read(new CacheKey(setting), () -> table.find(setting))
                .map(SettingTable.StoredSetting::value);
    }

    /** The value from the in-memory cache, for frequent reads. Other instances see a change within seconds. */
    public String cachedValue(CommunitySetting setting) {
        return profile.decided(setting.name()).orElseGet(setting::configured);
    }

    Optional<SettingTable.StoredSetting> decided(CommunitySetting setting) {
        return RequestCache.read(new CacheKey(setting.name()), () -> table.find(setting.name()));
    }
}
