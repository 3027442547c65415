/** What the client shares with Inorder's Spring Boot libraries. It is not API. */
@NullMarked
package dev.inorder.client.internal;

import org.jspecify.annotations.NullMarked;
