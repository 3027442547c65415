package dev.inorder.libraries;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import org.springframework.boot.jdbc.test.autoconfigure.JdbcTest;

/** The slice, which is in another package in each version of Spring Boot. */
@Retention(RetentionPolicy.RUNTIME)
@JdbcTest
@interface JdbcSlice {}
