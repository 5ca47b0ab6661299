package org.hito.identity.community;

import java.util.List;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.springframework.stereotype.Component;

/** Declares the settings of the community. */
@Component
class CommunityRecords implements RecordDeclaration {

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(RecordType.of("community-setting", "community_setting").events("community.setting-changed"));
    }
}
