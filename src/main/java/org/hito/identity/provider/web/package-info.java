/** The redirect to and callback from an identity provider, and the pages for linked accounts. */
@NullMarked
package org.hito.identity.provider.web;

import org.jspecify.annotations.NullMarked;
