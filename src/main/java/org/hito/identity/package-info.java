/**
 * User accounts, roles, sign-in and API tokens. It also holds the settings of the community and erases personal data.
 * The root package has what most modules need: {@link org.hito.identity.People}, the roles and the proof of identity.
 */
@ApplicationModule(allowedDependencies = {"audit", "audit :: record", "command", "platform"})
@Tables(
        owned = {
            "access_token",
            "calendar_address",
            "community_*",
            "invitation*",
            "keeping_*",
            "newcomer",
            "passkey",
            "password_link",
            "person*",
            "sign_in_*",
            "spring_session*"
        })
@ApiTag(ApiSubject.ACCOUNTS)
@NullMarked
package org.hito.identity;

import org.hito.platform.Tables;
import org.hito.platform.openapi.ApiSubject;
import org.hito.platform.openapi.ApiTag;
import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
