/** What firms owe and have paid for services. */
@NamedInterface("receivable")
@ApiTag(ApiSubject.FIRMS)
@NullMarked
package org.hito.finance.receivable;

import org.hito.platform.openapi.ApiSubject;
import org.hito.platform.openapi.ApiTag;
import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
