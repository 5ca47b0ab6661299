package org.hito.platform.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import java.io.IOException;
import java.nio.file.attribute.AclEntry;
import java.nio.file.attribute.AclEntryFlag;
import java.nio.file.attribute.AclEntryPermission;
import java.nio.file.attribute.AclFileAttributeView;
import java.nio.file.attribute.UserPrincipal;
import java.nio.file.attribute.UserPrincipalLookupService;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.mockito.ArgumentCaptor;

/** Checks the access list that a new folder gets on Windows, with stand-ins for its file system. */
class DataFolderTest {

    @Test
    void onlyTheUserAndTheOwnerHaveAccessAndEverythingInsideInheritsIt() throws IOException {
        UserPrincipal user = () -> "ana";
        UserPrincipal administrators = () -> "Administrators";
        AclFileAttributeView acl = mock();
        UserPrincipalLookupService users = mock();
        when(acl.getOwner()).thenReturn(administrators);
        when(users.lookupPrincipalByName(System.getProperty("user.name"))).thenReturn(user);

        DataFolder.restrict(acl, users);

        ArgumentCaptor<List<AclEntry>> entries = ArgumentCaptor.captor();
        verify(acl).setAcl(entries.capture());
        assertThat(entries.getValue()).extracting(AclEntry::principal).containsExactly(user, administrators);
        assertThat(entries.getValue()).isNotEmpty().allSatisfy(it -> {
            assertThat(it.flags()).containsOnly(AclEntryFlag.DIRECTORY_INHERIT, AclEntryFlag.FILE_INHERIT);
            assertThat(it.permissions()).containsOnly(AclEntryPermission.values());
        });
    }
}
